/** Replacements in a recipe's playbook and further files. */
type Edit = readonly (readonly [before: string, after: string])[];

const ROTATION = ['revision: 1', 'revision: 2'] as const;
const YC_MEMORY = ['memory_mib: 256', 'memory_mib: 512'] as const;
const mayRestart = (action: string) => [`action: ${action}`, `action: ${action}\n    allow_restart: true`] as const;

/** An everyday edit of each recipe, by the name in its `metadata`. */
export const EDITS: Readonly<Record<string, Edit>> = {
  project: [
    ['team: shop', 'team: sales'],
    ['units: "500"', 'units: "800"'],
    ['roles/monitoring.viewer', 'roles/errorreporting.viewer'],
  ],
  machine: [
    mayRestart('google.compute.instances.ensure'),
    ['e2-small', 'e2-medium'],
    ['- subnetwork: web', '- { subnetwork: web, accessConfigs: [{}] }'],
    ['ports: ["22"]', 'ports: ["22", "3389"]'],
  ],
  workers: [
    ['release: 1', 'release: 2'],
    ['e2-small', 'e2-medium'],
  ],
  database: [ROTATION, ['db-custom-1-3840', 'db-custom-2-7680']],
  cluster: [
    ['maxNodeCount: 5', 'maxNodeCount: 8'],
    ['diskSizeGb: 50', 'diskSizeGb: 100'],
    ['channel: REGULAR', 'channel: STABLE'],
  ],
  service: [ROTATION, ['container/hello', 'container/job']],
  function: [
    ["'Hello'", "'Welcome'"],
    ['timeoutSeconds: 60', 'timeoutSeconds: 120'],
  ],
  site: [
    ['teal', 'navy'],
    ['<h1>Hello', '<h1>Welcome'],
    ['404.html', 'missing.html'],
  ],
  nightly: [
    ['timeout: 1800s', 'timeout: 3600s'],
    ['0 3 * * *', '30 4 * * *'],
  ],
  dataset: [
    [
      'type: TIMESTAMP, mode: REQUIRED }',
      'type: TIMESTAMP, mode: REQUIRED }\n          - { name: note, type: STRING }',
    ],
    ['group:analysts@', 'group:finance@'],
  ],
  bucket: [
    ['age: 30', 'age: 7'],
    ['roles/storage.objectUser', 'roles/storage.objectCreator'],
  ],
  queue: [
    ['ackDeadlineSeconds: 60', 'ackDeadlineSeconds: 120'],
    ['maxDeliveryAttempts: 5', 'maxDeliveryAttempts: 10'],
  ],
  logs: [
    ['age: 400', 'age: 800'],
    ['logName:"cloudaudit.googleapis.com"', 'severity>=WARNING'],
  ],
  uptime: [
    ['/healthz', '/ready'],
    ['on-call@', 'pager@'],
    ['thresholdValue: 1', 'thresholdValue: 2'],
  ],
  payments: [ROTATION],
  github: [['repository: acme/shop', 'repository: acme/store']],
  'yc-compose': [
    mayRestart('yandex.compute.instance.ensure'),
    ['memory_gib: 4', 'memory_gib: 8'],
    ['nginx:1.28', 'nginx:1.29'],
    ['size_gib: 50', 'size_gib: 80'],
    ['192.0.2.0/24', '198.51.100.0/24'],
    ['snapshot_count: 7', 'snapshot_count: 14'],
  ],
  'yc-backups': [['access: write', 'access: read']],
  'yc-database': [ROTATION, ['disk_size_gib: 20', 'disk_size_gib: 40']],
  'yc-cluster': [
    ['max: 5', 'max: 8'],
    ['192.0.2.0/24', '198.51.100.0/24'],
  ],
  'yc-container': [ROTATION, ['shop:1', 'shop:2']],
  'yc-nightly': [YC_MEMORY, ['The nightly report', 'The daily report'], ['0 3 ? * * *', '30 4 ? * * *']],
  'yc-orders': [YC_MEMORY, ['storage_size_gib: 10', 'storage_size_gib: 20']],
};
