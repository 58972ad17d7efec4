// Plays a playbook's life on a cloud of its own, and says what each command did, in lines that a twin must share.
import { type JsonObject, objectOf } from '../../../../src/core/values/value.ts';
import type { ApplyDocument } from '../../../support/cloud/contract.ts';
import { ACCOUNT, Cloud, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { yamlText } from '../../../support/cloud/playbooks.ts';
import { openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { VARIABLES } from '../../../support/scenes/recipes.ts';
import { blurred, cloudLines } from './cloud-lines.ts';
import type { Stage } from './edits.ts';
import { MAIN, mainOf, type Original, type Sources, stepsOf } from './originals.ts';
import { TWIN } from './routes.ts';
import { orderOf } from './sites.ts';

type Report = Pick<ApplyDocument, 'steps' | 'diagnostics' | 'digest'> & { readonly code: number | null };

export interface Played {
  readonly command: string;
  readonly report: Report;
  readonly lines: readonly string[];
  /** A twin may wait for more steps than its original, but not for fewer. */
  readonly order: readonly string[];
}

export class Life {
  readonly #cloud: Cloud | YcCloud;

  private constructor(cloud: Cloud | YcCloud) {
    this.#cloud = cloud;
    cloud.writeText('.config/infra/config.yaml', `expose_env: [${Object.keys(VARIABLES)}]`, 0o600);
  }

  /** The project has no API yet. As on a real cloud, an apply reads each resource again before its write. */
  static async open(original: Original): Promise<Life> {
    if (original.cloud === 'yandex') return new Life((await openYcCloudInside()).slow);
    const makesProject = stepsOf(original).some(({ step }) => step.action?.endsWith('.projects.ensure'));
    const projects = makesProject ? [] : [{ projectId: 'acme-shop', parent: ORG, billingAccountName: ACCOUNT }];
    const knobs = { strictResources: true, strictWorkloads: true };
    return new Life((await openCloudInside({ knobs, seed: { projects } })).slow);
  }

  /** Yields after each command, so that a caller can stop at the first difference. */
  async *play({ name, sources, verb, flags = [], onlyPlanned }: Stage): AsyncGenerator<Played> {
    this.#write(sources);
    const plan = await this.#run(verb === 'apply' ? 'plan' : verb, ...flags);
    yield { command: `the plan of ${name}`, report: plan, lines: linesOf(plan), order: orderLines(plan) };
    if (onlyPlanned || !plan.digest) return;
    const done = await this.#run(verb, ...flags, '--confirm', plan.digest);
    yield { command: name, report: done, lines: [...linesOf(done), ...cloudLines(this.#cloud)], order: [] };
  }

  /** By the step that uses the module. */
  async moduleOutputs(sources: Sources): Promise<JsonObject> {
    const callers = mainOf(sources).workflow.filter(({ use }) => use !== undefined);
    if (callers.length === 0) return {};
    const outputs = Object.fromEntries(callers.map(({ step }) => [step, `{{ steps.${step}.outputs }}`]));
    this.#write({ playbooks: { [MAIN]: { ...mainOf(sources), outputs } }, files: {} });
    return objectOf(objectOf(await this.#run('output'))['outputs']);
  }

  #write({ playbooks, files }: Sources): void {
    const cloud = this.#cloud;
    const defaults = cloud instanceof Cloud ? { ...cloud.defaults, poll: { interval_ms: 1 } } : {};
    for (const [name, text] of Object.entries(files)) cloud.writeText(name, text);
    for (const [name, playbook] of Object.entries(playbooks))
      cloud.writeText(
        name,
        yamlText(name === MAIN ? { ...playbook, defaults: { ...playbook.defaults, ...defaults } } : playbook),
      );
  }

  async #run(verb: string, ...flags: readonly string[]): Promise<Report> {
    this.#cloud.resetRequests();
    const { code, stdout } = await this.#cloud.run([verb, MAIN, '-q', '--format', 'json', ...flags], VARIABLES);
    return { steps: [], diagnostics: [], digest: null, ...JSON.parse(stdout), code };
  }
}

/** The original's address of a twin's step. */
export function plainAddress(address: string): string {
  return blurred(address.replaceAll(`[${TWIN}]`, ''));
}

function isOfTwin(address: string): boolean {
  return address.includes(`${TWIN}_`);
}

function linesOf({ code, steps, diagnostics }: Report): string[] {
  const complaints = (address: string, said: Report['diagnostics']) =>
    said.filter(({ severity }) => severity !== 'note').map((one) => `${one.address ?? address} says ${one.code}`);
  const ofSteps = steps.flatMap((step) => {
    const fields = step.change === 'update' && step.outcome === undefined ? Object.keys(step.diff) : [];
    const facts = [
      `is ${step.outcome ?? step.change}`,
      ...(step.held === null ? [] : ['is held']),
      ...step.dangers.map((danger) => `has the danger ${danger}`),
      ...fields.map((field) => `changes ${field}`),
    ];
    const own = isOfTwin(step.address) ? [] : facts.map((fact) => `${step.address} ${fact}`);
    return [...own, ...complaints(step.address, step.diagnostics)];
  });
  return [`exit ${code}`, ...complaints('the run', diagnostics), ...ofSteps].map(plainAddress);
}

function orderLines({ steps }: Report): string[] {
  const writes = new Set(
    steps.filter(({ change }) => !['none', 'read', 'skipped'].includes(change)).map(({ address }) => address),
  );
  return [...orderOf(steps)].flatMap(([address, earlier]) =>
    [...earlier]
      .filter((one) => writes.has(address) && writes.has(one))
      .map((one) => plainAddress(`${address} follows ${one}`)),
  );
}
