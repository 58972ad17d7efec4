import { describe, expect, it } from 'vitest';
import { blankSecrets, hasSecretForm, mayBeCredential } from '../../../src/core/secrets/secret-forms.ts';
import { isSecretLeaf } from '../../../src/core/secrets/secret-keys.ts';
import type { Json } from '../../../src/core/values/value.ts';

const RANDOM = 'Zq8vLw2xTt4cRb7yKd';
const filler = (length: number) => RANDOM.repeat(9).slice(0, length);
const pem = (edge: string) => `-----${edge} RSA PRIVATE KEY-----`;

/** Each secret is between `«` and `»`. */
const SECRETS = [
  'postgres://app:«hunter2»@db/shop',
  'postgres://app:«%2Bhunter2»@10.0.0.3/shop',
  'postgres://app:«$ecr3t»@db/shop',
  'postgres://app:«p@ss»@db/shop',
  'postgres://app:«ab/cd+ef=»@db/shop',
  'smtp://ops@acme.example:«hunter2»@mail.example:587',
  'redis://:«pw»@cache:6379',
  '{"db":"postgres:\\/\\/app:«pw»@db/shop"}',
  `git clone https://«${RANDOM}»@git.example/a.git`,
  'https://«0123abcd»@o1.ingest.sentry.example/42',
  `https://hooks.slack.example/«services/T000/B000/${RANDOM}»`,
  `curl -d up https://proxy.example/services/«T000/B000/${RANDOM}» && reboot`,
  'https://hooks.zapier.example/hooks/«catch/123/abc»',
  `https://chat.example/api/webhooks/«123/${RANDOM}-x_y»?wait=true`,
  `https://acme.webhook.office.example/«webhookb2/a@b/IncomingWebhook/${RANDOM}/c»`,
  'https://hc-ping.example/«0a1b2c3d-1111-2222-3333-444455556666»',
  'https://script.google.com/macros/s/«AKfycb0123/exec»',
  `https://api.telegram.example/bot«123456789:AA${filler(33)}»/sendMessage`,
  `https://chat.googleapis.com/v1/spaces/A/messages?key=«${RANDOM}»&token=«t»`,
  'https://files.example/a?sv=1&sig=«a%2Bc»&se=2',
  '/healthz?api_key=«abc»',
  `«${'ghp'}_${filler(36)}»`,
  `use «${'github'}_pat_${filler(82)}» here`,
  `«${'glpat'}-${filler(27)}.01.abc»`,
  `«${'xoxb'}-123-456-${filler(24)}»`,
  `«${'sk'}_live_${filler(99)}»`,
  `«${'AQVN'}${filler(36)}»`,
  `«${'t1'}.${filler(40)}.${filler(86)}»`,
  `«${'eyJ'}hbGci.eyJzdWIi.${filler(43)}»`,
  `${pem('BEGIN')}«\nMIIB\nabc=\n»${pem('END')}\nreboot`,
  'app:«hunter2»@tcp(db:3306)/shop?parseTime=true',
  'app:«p@ss/1»@unix(/cloudsql/a:b:c)/shop',
  'app:«hunter2»@/shop',
  'app:«pw»@db:5432/shop',
  'jdbc:oracle:thin:app/«pw»@db:1521/shop',
  'jdbc:sqlserver://db;user=app;password=«hunter2»;encrypt=true',
  'Driver={ODBC Driver 18};Server=db;Uid=app;Pwd=«two words»;Encrypt=yes',
  'Server=db;PWD=«{a;b}}c»};Encrypt=yes',
  'Password=«hunter2»;Initial Catalog=shop',
  'AccountName=a;AccountKey=«abc+/==»;EndpointSuffix=core.example',
  'host=db password=«hunter2» dbname=shop',
  'password=«hunter2» host=db',
  "host=db password='«two \\' words»' dbname=shop",
  'host=db password = «hunter2» dbname=shop',
  'PlainLoginModule required username="app" password="«pw»";',
  '#!/bin/sh\nexport DB_PASSWORD=«hunter2»\n/opt/shop/start --safe\n',
  '#!/bin/sh\nexport DB_PASSWORD="«two words»"; start',
  'PGPASSWORD=«hunter2» psql -h db && reboot',
  'A=1\nDB_PASS=«a&b,d#e»\nB=2',
  `set -e\nACCESS_TOKEN_SECRET=«${RANDOM}»\nSECRET_KEY_BASE=«${RANDOM}»\nSTRIPE_KEY=«${RANDOM}»`,
  `docker run -e API_TOKEN=\${API_TOKEN:-«hunter2}» app`,
  'printf "TOKEN=«hunter2»\\nMODE=web\\n"',
  'db:\n  password: «swordfish»\n  host: db',
  '{"apiKey":"«hunter2»","mode":"web"}',
  'curl -d "{\\"password\\": \\"«hunter2»\\"}" a.example',
  '[Interface]\nPrivateKey = «/Zq8v+Lw2x=»\nAddress = 10.0.0.1',
  'curl -H "Authorization: Bearer «abc.def-1»" https://a.example',
  "curl -H 'Authorization: Basic «YTpiYw==»' https://a.example",
  'Bearer «hunter2»',
  'agent --token «hunter2» --safe',
  'agent --db-password=«hunter2» --safe',
  'CMD ["agent", "--token", "«hunter2»", "--safe"]',
  'curl -fs -u app:«hunter2» https://a.example',
  'mysql -h db -p«hunter2» shop',
  'machine a.example login app password «hunter2»',
  "CREATE USER app PASSWORD '«hunter2»';",
  'echo "root:«hunter2»" | sudo chpasswd',
  'postgres://{{ env.USER }}:«hunter2»@{{ env.HOST }}/shop',
  'postgres://app:«salt»{{ env.PEPPER }}«more»@db/shop',
  '{{ env.USER }}:«hunter2»@tcp({{ env.HOST }})/shop',
  `{{ env.CHAT }}/hooks/«${RANDOM}»`,
  'run --token {{ env.TOKEN }} --password «hunter2» --safe',
];

const HARMLESS = [
  'postgres://app:$DB_PASSWORD@db/shop',
  `postgres://app:\${DB_PASSWORD}@db/shop`,
  'postgres://app:$(DB_PASSWORD)@db/shop',
  'postgres://app:$password@db/shop',
  'postgres://%s:%s@db/shop',
  'postgres://app:<password>@db/shop',
  'postgres://app:{password}@db/shop',
  'postgres://app:{{ env.DB_PASSWORD }}@db/shop',
  'postgres://app@db/shop',
  'https://registry.example:8443/users/ada@acme.example',
  'jdbc:postgresql://app@db:5432/shop',
  'jdbc:oracle:thin:@db:1521/shop',
  'serviceAccount:app@cloudsql-prod.iam.gserviceaccount.com',
  `europe-docker.pkg.dev/p/webhook/app:1@sha256:${'0a'.repeat(32)}`,
  'repo:acme@123/shop@456:environment:prod',
  'https://hooks.acme.example/pubsub/orders',
  'https://shop.example/webhooks/oauth2callback',
  'https://webhook-a1b2c3d4e5-ew.a.run.app/tasks',
  `https://git.example/acme/webhook/archive/${'0a'.repeat(20)}.tar.gz`,
  `https://files.example/releases/${'0a'.repeat(20)}/app`,
  'https://shop.example/list?key=name&pageToken=abcdef&code=404',
  'https://hooks.slack.example/services/{{ env.HOOK }}',
  'export DB_PASSWORD="$(gcloud secrets versions access latest --secret=db-password)"',
  'gcloud secrets versions access 1 --secret db-password-v2 --project shop',
  'yc serverless container revision deploy --secret id=e6q6injfdnikt3fllr7k,key=password',
  'set -e\nSECRET=db-password\nGITHUB_TOKEN_SECRET=github-token\nSECRET_ID=e6q6injfdnikt3fllr7k',
  'set -e\nTOKEN=`cat /run/token`\nexport API_KEY=$1 DB_PASS=$dbPassword PASSWORD= TOKEN=""',
  'set -e\nPASSWORD_FILE=/run/a\nPRIVATE_KEY=/etc/ssl/a\nTOKEN_TTL=3600\nUSE_TOKEN=1\nTOKEN_BUCKET=shop-tokens',
  'agent --token-file /run/token --private-key key.pem --password-stdin registry.example',
  'psql --no-password shop',
  'agent --token $TOKEN --password "$PASSWORD" --api-key --verbose',
  'run --token {{ env.TOKEN }} --safe',
  'curl -H "Authorization: Bearer $TOKEN" -u "app:$PASSWORD" https://a.example',
  'curl -H "Authorization: Bearer {{ env.TOKEN }}" https://a.example',
  'read -p "Password: " answer; echo "done"',
  'mysql -h db -p shop --port 3306 -p$PASSWORD',
  'users:\n  - { name: ops, lock_passwd: false, sudo: "ALL=(ALL) NOPASSWD: /bin/ls" }',
  "token = get_token()\npassword = os.environ['DB']\nkey = process.env.API_KEY\nlogin(password=password)",
  'def login(user, password: str):\n  connect(password=password, token=access_token, host=host)',
  "send({ token: reply.accessToken, apiKey: apiKey, authorization: 'Bearer ' + token })",
  'if token == expected:\n  pass',
  '{"token":null,"password":false,"secret":"db-password"}',
  'permissions:\n  id-token: write',
  'Checks the Bearer token. Password: ask the team lead.',
  'DB password: see Lockbox. Token: смотри Lockbox',
  'resource.type="gce_instance" AND protoPayload.authorizationInfo.permission="compute.instances.get"',
  'DB_PASSWORD=projects/shop/secrets/db/versions/1',
  `ssh-ed25519 AAAAC3Nza/YC${filler(38)} ops@acme.example`,
];

it('finds a webhook by its path alone, however many slashes it has', () => {
  expect(blankSecrets('https://chat.example/services//T01/B02/abc', '*')).toBe('https://chat.example/services//*');
});

describe('a secret of a known form', () => {
  it.each(SECRETS)('is blanked whole, and nothing else is: %j', (marked) => {
    const text = marked.replace(/[«»]/g, '');
    expect(blankSecrets(text, '█')).toBe(marked.replace(/«.*?»/gs, '█'));
    expect([hasSecretForm(text, false), mayBeCredential(text)]).toEqual([true, true]);
  });

  it.each(HARMLESS)('is not in %j', (text) => {
    expect(blankSecrets(text, '█')).toBe(text);
    expect(hasSecretForm(text, false)).toBe(false);
  });

  it.each([
    ['--db-password=two words', '--db-password=█'],
    ['X-Api-Key: two words', 'X-Api-Key: █'],
    ['--token=abc --safe', '--token=█ --safe'],
    ['TOKEN={{ env.TOKEN }} run --safe', 'TOKEN={{ env.TOKEN }} run --safe'],
    ['--token={{ env.TOKEN }} serve', '--token={{ env.TOKEN }} serve'],
  ])('is the value of the argument %j', (text, blanked) => expect(blankSecrets(text, '█')).toBe(blanked));
});

const isSecretAt = (root: Json, ...keys: string[]) =>
  isSecretLeaf(
    keys.reduce((part, key) => (part as Record<string, Json>)[key] as Json, root),
    root,
    keys,
  );

it.each<[string, Json, boolean]>([
  ['--token', 'hunter2', true],
  ['--token', 'abc', true],
  ['-password', 123456, true],
  ['--client-secret', 'two words', true],
  ['--secret', RANDOM, true],
  ['--secret', 'db-password', false],
  ['--token', '$(TOKEN)', false],
  ['--token', '--verbose', false],
  ['--private-key', '/etc/ssl/key', false],
  ['--token-ttl', '3600', false],
  ['--no-password', 'shop', false],
  ['token', 'create', false],
])('after %s, the argument %j is secret: %s', (option, value, isSecret) => {
  expect(isSecretAt({ args: [option, value] }, 'args', '1')).toBe(isSecret);
  expect(isSecretAt({ args: [option, value] }, 'args', '0')).toBe(false);
});

it.each([
  ['ACCESS_TOKEN_SECRET', RANDOM, true],
  ['PAYMENT_KEY_SECRET', 'correct-horse', true],
  ['GITHUB_TOKEN_SECRET', 'github-token', false],
  ['API_KEY_SECRET', 'e6q6injfdnikt3fllr7k', false],
  ['DB_PASSWORD_SECRET', 'db', false],
])('the variable %s=%s is secret: %s', (name, value, isSecret) => {
  expect(isSecretAt({ env: [{ name, value }] }, 'env', '0', 'value')).toBe(isSecret);
  expect(isSecretAt({ environment: { [name]: value } }, 'environment', name)).toBe(isSecret);
});

// At this length, a form that rescans the text from each position takes minutes.
it.each([
  'a',
  ' ',
  '://',
  'a:b',
  "'a:b",
  'token=',
  'token=$(',
  'token_url=',
  '--token ',
  ';pwd={',
  '/hooks',
  'curl ',
  '{{',
  'eyJa.',
  'a@',
])('a long repetition of %j is searched in time', (unit) => {
  for (const start of ['', 'https://a/', 'token="']) {
    const text = start + unit.repeat(150_000 / unit.length);
    const began = process.cpuUsage();
    blankSecrets(text, '');
    mayBeCredential(text);
    expect(process.cpuUsage(began).user).toBeLessThan(2_000_000);
  }
});

it.each(['a;pwd={', 'a;pwd=', 'a password=', '--token=', 'token="', 'a://b:'])(
  'megabytes after %j overflow no stack',
  (start) => {
    expect(blankSecrets(`${start}${'a@'.repeat(3_000_000)}`, '█').slice(0, 20)).toContain('█');
  },
);
