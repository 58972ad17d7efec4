// Compares a step with the Cloud Asset Inventory assets that a conversion fixture expects.

/** The asset type of a kind, where it is not the kind's singular. */
const ASSET_TYPES = {
  'cloudbilling.projects': /ProjectBillingInfo$/,
  'cloudkms.keyRings.importJobs': /ImportJob$/,
  'iam.workloadIdentityPools.providers': /PoolProvider$/,
};

/** Expected bodies in the spelling of a step's input. */
const RESPELLED = {
  // The converter makes each cluster an asset, and misspells `serveNodes`.
  'bigtableadmin.instances': (instance, assets) => {
    const clusters = assets
      .filter(({ asset_type: type }) => type.endsWith('/Cluster'))
      .map(({ resource }) => resource.data);
    const entries = clusters.map(({ name, serverNodes, ...rest }) => [
      lastOf(name),
      { ...rest, serveNodes: serverNodes },
    ]);
    return { ...instance, clusters: Object.fromEntries(entries) };
  },
  'cloudbilling.projects': ({ billingAccountName }) => ({ billing_account: billingAccountName }),
  'cloudresourcemanager.projects': ({ name, parent, projectNumber: _, ...rest }) => ({
    ...rest,
    display_name: name,
    parent: parent && `${parent.type}s/${parent.id}`,
  }),
  'compute.securityPolicies': ({ rule, ...rest }) => ({ ...rest, rules: rule }),
  // The converter leaves Terraform's names in the initialization actions.
  'dataproc.clusters': ({ clusterName: _, config, ...rest }) => {
    const actions = config.initializationActions?.map(({ script, timeout_sec: seconds }) => ({
      executableFile: script,
      executionTimeout: `${seconds}s`,
    }));
    return { ...rest, config: { ...config, initializationActions: actions } };
  },
  'serviceusage.services': ({ name, parent }) => ({ service_name: name, project_id: parent }),
  'spanner.instances': ({ instance }) => instance,
  'spanner.instances.databases': ({ createStatement: _, ...rest }) => rest,
};

/** Differences that are not in a configured value, or are faults of the expected body. */
const EXPLAINED = [
  [/ lacks (id|uniqueId|(.*\.)?kind|.*\.goog-terraform-provisioned) =/i, 'bookkeeping'],
  [/ adds (name|parent|project_id) =/, "the asset's own name"],
  [
    /^bigtableadmin.instances adds (displayName|type = "PRODUCTION"|.*"NODE_SCALING_FACTOR_1X")/,
    "the provider's defaults, which the converter omits",
  ],
  [/^compute.nodeGroups adds initialNodeCount/, 'a parameter of the request'],
  [/^bigquery.datasets.tables adds schema\./, 'the converter drops the configured schema'],
  [/^compute.forwardingRules has backendService = .*\/backendServices\//i, 'the expected link has no collection'],
  [/^compute.addresses lacks addressType = "EXTERNAL"/i, 'a default of another provider version'],
  [/^compute.networks adds networkFirewallPolicyEnforcementOrder = "AFTER_/i, 'a default of another provider version'],
  [/^container.clusters.nodePools adds autoscaling.enabled = true/, 'the block switches it on'],
  [/ adds ((sub|authorized)?network|nodeTemplate|.*\.vpc) = "projects\//i, 'a reference, unknown before the apply'],
];

const folded = (word) => word.replaceAll('_', '').toLowerCase();
const lastOf = (name) => decodeURIComponent(String(name)).split('/').at(-1);
const singular = (word) => word.replace(/ies$/, 'y').replace(/(?<=ss)es$|s$/, '');
const isObject = (value) => typeof value === 'object' && value !== null;
const isZero = (value) => [0, false, '', null, undefined].includes(value);
const shortest = (lists) => lists.toSorted((a, b) => a.length - b.length)[0];

/** The lines in which a step differs from its asset. Null if the fixture expects nothing for the step. */
export function differences({ action, input, options }, assets, configuration) {
  if (/iam\.(ensure_binding|bindings\.ensure)$/.test(action)) return ofGrants(input, assets);
  const kind = action.split('.').slice(1, -1).join('.');
  const type = ASSET_TYPES[kind] ?? new RegExp(`/(Global|Region|Log)?${singular(kind.split('.').at(-1))}$`, 'i');
  const bodies = assets.flatMap((asset) => {
    if (kind === 'orgpolicy.policies') return policiesOf(asset);
    const { data } = asset.resource ?? {};
    return data && type.test(asset.asset_type)
      ? { name: asset.name, data: RESPELLED[kind]?.(data, assets) ?? data }
      : [];
  });
  const named = bodies.filter(({ name }) => lastOf(name) === lastOf(input.name));
  const zeros = configuredZeros(configuration);
  const results = (named.length > 0 ? named : bodies).map(({ data }) =>
    compare({ ...options, ...input }, withoutOwnName(data, input), '', zeros).filter(
      (line) => !EXPLAINED.some(([pattern]) => pattern.test(`${kind} ${line}`)),
    ),
  );
  return shortest(results) ?? null;
}

/** A step has in its `name` what a body repeats in several fields. */
function withoutOwnName(body, input) {
  const isRepeat = (value) =>
    isObject(value) ? Object.values(value).every(isRepeat) : `/${input.name}/`.includes(`/${lastOf(value)}/`);
  const repeats = /^(name|parent|project|region|zone|location|instance|cluster|email|\w+Id|\w+Reference)$/;
  const entries = Object.entries(body).filter(
    ([key, value]) => !repeats.test(key) || !isRepeat(value) || (key in input && key !== 'name'),
  );
  return Object.fromEntries(entries);
}

function compare(declared, expected, path, zeros) {
  if (Array.isArray(declared) || Array.isArray(expected)) return compareLists(declared, expected, path, zeros);
  if (isObject(declared) || isObject(expected)) {
    const at = (value, key) => Object.entries(value || {}).find(([own]) => folded(own) === folded(key))?.[1];
    const keys = new Map(Object.keys({ ...declared, ...expected }).map((key) => [folded(key), key]));
    return [...keys.values()].flatMap((key) =>
      compare(at(declared, key), at(expected, key), path ? `${path}.${key}` : key, zeros),
    );
  }
  if (declared === undefined) {
    const isLost = !isZero(expected) || (expected !== undefined && zeros.has(folded(path.split('.').at(-1))));
    return isLost ? [`lacks ${path} = ${JSON.stringify(expected)}`] : [];
  }
  if (expected === undefined) return isZero(declared) ? [] : [`adds ${path} = ${JSON.stringify(declared)}`];
  // A name may be a link on one side, and a path or an id on the other.
  const [own, other] = [`/${declared}`, `/${expected}`];
  return own.endsWith(other) || other.endsWith(own) ? [] : [`has ${path} = "${declared}", not "${expected}"`];
}

/** Terraform reorders sets, so each element is compared with the most similar one. */
function compareLists(declared, expected, path, zeros) {
  const [own, others] = [declared, expected].map((list) => [list ?? []].flat());
  const lines = [
    ...own.flatMap((one) => shortest([...others, undefined].map((other) => compare(one, other, path, zeros)))),
    ...others.flatMap((other) => shortest([...own, undefined].map((one) => compare(one, other, path, zeros)))),
  ];
  return [...new Set(lines)];
}

/** The names of the attributes that a configuration sets to 0 or false. */
function configuredZeros(configuration) {
  const found = JSON.stringify(configuration).matchAll(/"(\w+)":\{"constant_value":(0|false|"0"|"false")\}/g);
  return new Set([...found].map(([, key]) => folded(key)));
}

/** An asset has the whole policy, and several steps may grant one role. So a step must be within the policy. */
function ofGrants({ role, member, members = [member] }, assets) {
  const policies = assets.flatMap(({ iam_policy: policy }) => policy ?? []);
  if (policies.length === 0) return null;
  const expected = policies.flatMap(({ bindings }) => bindings ?? []);
  // A member that is unknown before the apply is empty there.
  const isGranted = (role, member) =>
    expected.some((one) => one.role === role && one.members.includes(member.includes('{{') ? '' : member));
  return Object.entries(role === undefined ? members : { [role]: members }).flatMap(([role, members]) =>
    members.filter((member) => !isGranted(role, member)).map((member) => `grants ${role} to ${member}`),
  );
}

/** Policies of both of Google's APIs, in the form of the newer one. */
function policiesOf({ v2_org_policies: policies = [], org_policy: legacy = [] }) {
  const specOf = ({ boolean_policy: flag, list_policy: list, restore_default: reset }) => {
    if (reset) return { reset: true };
    if (flag) return { rules: [{ enforce: flag.enforced }] };
    const { all_values: all, inherit_from_parent, suggested_value, ...values } = list;
    const rule = all ? { [all === 1 ? 'allow_all' : 'deny_all']: true } : { values };
    return { inherit_from_parent, suggested_value, rules: [rule] };
  };
  return [
    ...policies.map(({ name, spec: { update_time: _, ...spec } }) => ({ name, data: { spec } })),
    ...legacy.map((policy) => ({ name: policy.constraint, data: { spec: specOf(policy) } })),
  ];
}
