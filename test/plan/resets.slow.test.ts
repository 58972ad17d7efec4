// Changes each undeclared setting by hand, and replaces the resource. Whatever differs afterwards stood in the plan.
import { cpSync, rmSync } from 'node:fs';
import type { ApplyReport, Plan } from '@stateless-infra/infra';
import { afterAll, expect, test } from 'vitest';
import { isMap, parseDocument, visit } from 'yaml';
import { isRelated, memberAt, withoutPositions } from '../../src/core/value-paths.ts';
import { jsonEquals } from '../../src/core/values/value.ts';
import { playbooksOfFixture, selectionOf } from '../support/cloud/fixtures.ts';
import { UNFOLDED } from '../support/cloud/playbooks.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { ALL_FIXTURES } from '../verbs/drift/support/any-undo.ts';
import { type Edit, edited, type FixtureCloud, type Owned } from '../verbs/drift/support/edits.ts';
import { openGoogleFixture } from '../verbs/drift/support/google.ts';
import { openYandexFixture } from '../verbs/drift/support/yandex.ts';

type Step = ApplyReport['steps'][number];

/** So many kinds can be replaced. The others are refused, as a project is. */
const FEWEST = 40;

/** By kind: `replaced`, or the code that forbids its replacement. */
const outcomes = new Map<string, string>();

test.each(ALL_FIXTURES)('the replacements in %s show all that they change', { timeout: 600_000 }, async (name) => {
  const fixture = await (name.startsWith('yandex-') ? openYandexFixture : openGoogleFixture)(name);
  const { cloud } = fixture;
  for (const file of playbooksOfFixture(name)) cloud.writeText(file, unprotected(cloud.readText(file)));
  const selection = selectionOf(name);
  const { steps }: Plan = await cloud.json(`plan ${selection}`);
  const faults: string[] = [];
  // Each step is applied before its users, which would block the replacement.
  for (const { kind, address, change } of steps) {
    if (kind === null || change !== 'create' || outcomes.has(kind)) continue;
    const applied: ApplyReport = await cloud.confirm(`apply ${selection} --target`, address);
    const found = await sweep(fixture, selection, stepIn(applied, address));
    faults.push(...found.map((fault) => `${kind}: ${fault}`));
  }
  expect(faults).toEqual([]);
});

afterAll(() => {
  expect([...outcomes.values()].filter((outcome) => outcome === 'replaced').length).toBeGreaterThanOrEqual(FEWEST);
});

function unprotected(text: string): string {
  const playbook = parseDocument(text);
  visit(playbook, {
    Map: (_, map) => {
      if (String(map.get('action')).endsWith('.ensure') || map.has('use')) map.set('protect', false);
    },
  });
  return isMap(playbook.contents) ? playbook.toString(UNFOLDED) : text;
}

function stepIn({ steps }: ApplyReport, address: string): Step {
  const step = steps.find((one) => one.address === address);
  if (step === undefined) throw new Error(`no step ${address}`);
  return step;
}

/** Returns the faults, and leaves the cloud and the log as they were. */
async function sweep(fixture: FixtureCloud, selection: string, applied: Step): Promise<string[]> {
  const { address, kind, stack } = applied;
  const { cloud } = fixture;
  const replace = ['--target', address, '--replace', address];
  const plan = async () => stepIn(await cloud.json(`plan ${selection}`, ...replace), address);
  const untouched = await plan();
  const refusalOf = ({ diagnostics }: Step) => diagnostics.find(({ severity }) => severity === 'error');
  outcomes.set(String(kind), untouched.change === 'replace' ? 'replaced' : String(refusalOf(untouched)?.code));
  if (untouched.change !== 'replace') return [];
  const faults = pathsIn(untouched).map((path) => `nobody has changed ${path}`);

  const editsOf = ({ provider_fact: fact }: Step) => {
    const owned = { ...fact, last_desired: fact?.desired } as Owned;
    return fixture.editsOf(owned, fixture.state()).filter((edit) => isSwept(edit, owned));
  };
  const [state, saved] = [structuredClone(fixture.state()), temporaryFolder()];
  cpSync(cloud.folder, saved, { recursive: true });
  const edits = editsOf(applied);
  fixture.setState(structuredClone(edits.reduce(edited, state)));
  const before = await plan();
  if (edits.length > 0)
    await cloud.confirm(
      `adopt ${selection === '--all' ? `--stack ${stack}` : selection} --target`,
      address.replace(/^[\w-]+:/, ''),
    );
  const accepted = await plan();
  if (accepted.change === 'replace') {
    const replaced = stepIn(await cloud.confirm(`apply ${selection}`, ...replace), address);
    const [places, after] = [editsOf(replaced), fixture.state()];
    const stays = ({ field, value }: Edit) =>
      places.some((one) => one.field === field && jsonEquals(memberAt(after, one.keys), value));
    const lost = edits.filter((edit) => !stays(edit)).map(({ field }) => String(field));
    for (const [when, step] of Object.entries({ before, after: accepted })) {
      const unnamed = lost.filter((field) => !pathsIn(step).some((path) => isNameOf(field, path)));
      if (unnamed.length > 0) faults.push(`${when} an adoption, the plan lacks ${unnamed.join(', ')}`);
    }
  } else faults.push(`the edits block it: ${refusalOf(accepted)?.detail}`);
  rmSync(`${cloud.folder}/.infra`, { recursive: true });
  cpSync(saved, cloud.folder, { recursive: true });
  fixture.setState(state);
  return faults;
}

/** A protection or a routing policy blocks the replacement, Autopilot sets many fields, and a key or version can only go. */
const NOT_SWEPT = /deletion_?protection|^routingPolicy|^autopilot\.|^(id|status)$/i;

/** A declared field is in the diff, as for an update. */
function isSwept({ field = '', isUndeclared }: Edit, { last_desired: desired }: Owned): boolean {
  if (field === '' || NOT_SWEPT.test(field)) return false;
  return isUndeclared ?? (field === 'labels' || !(field in desired));
}

function pathsIn({ diff, leaves }: Step): readonly string[] {
  const whole = Object.keys(diff).filter((field) => !leaves.some((leaf) => leaf.field === field));
  return [...whole, ...leaves.map(({ path }) => path)];
}

/** Yandex's inputs whose live value a plan shows under another name. */
const SHOWN_AS: Readonly<Record<string, string>> = {
  security_group_ids: 'security_group_id',
  network_ids: 'network_id',
  nat: 'address_id',
  os_login: 'metadata.enable-oslogin',
  serial_port: 'metadata.serial-port-enable',
  docker_compose_sha256: 'metadata.docker-compose',
  ssh_keys: 'metadata.ssh-keys',
  // The edit makes the certificate an imported one, which has no requested domains.
  serial: 'domains',
};

function isNameOf(field: string, path: string): boolean {
  return path === SHOWN_AS[field] || isRelated(field, withoutPositions(path));
}
