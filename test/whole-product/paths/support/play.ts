// Plays one edit there and back, and compares each end with the cloud of a fresh apply.

import type { JsonObject } from '../../../../src/core/values/value.ts';
import type { ApplyDocument, PlanDocument } from '../../../support/cloud/contract.ts';
import { type Moment, Workplace } from '../../interruptions/support/workplace.ts';
import { type Difference, differencesBetween } from './differences.ts';
import type { Edit } from './edits.ts';
import { EXCEPTIONS } from './exceptions.ts';
import { isOnYandex, type Playbook, textOf } from './playbooks.ts';

/**
 * - `same`: the cloud is that of a fresh apply.
 * - `held`: it differs, and the run has named each resource that does, and exits 2.
 * - `warned`: the same with exit 0.
 * - `refused`: the plan has blocked the edit, and nothing was sent.
 * - `fault`: anything else.
 */
export type Verdict = 'same' | 'held' | 'warned' | 'refused' | 'fault';

export interface Leg {
  readonly verdict: Verdict;
  readonly faults: readonly string[];
  /** The names of the exceptions that it has needed. */
  readonly exceptions: readonly string[];
  /** What the run has printed and sent. */
  readonly transcript: string;
}

/** The codes by which a run says that something stays. */
const STAYS =
  /^(EDIT_OPEN|EDIT_NOT_SENT|FIELD_(DROPPED|MOVED|LEFT_BEHIND)|EMPTY_NOT_SENT|NOT_PRUNED|ACTION_NEEDED|VALUE_REMAINS|\w+_STAYS)$/;

const WITH_EXIT_0 = ', with only a warning';

type Report = Pick<ApplyDocument | PlanDocument, 'steps' | 'diagnostics'>;

interface Remark {
  readonly code: string;
  readonly detail: string;
  /** All that the report has about the remark's resource. */
  readonly subject: string;
}

interface Deployed {
  readonly outcome: 'refused' | 'failed' | 'applied';
  /** The apply has exited 2. */
  readonly isHeld?: boolean;
  readonly printed: string;
  readonly remarks: readonly Remark[];
  readonly moment: Moment;
}

function remarksIn({ steps, diagnostics }: Report): Remark[] {
  const ofSteps = steps.flatMap((step) => {
    const said = [...step.diagnostics, ...diagnostics.filter(({ address }) => address === step.address)];
    const held = step.held === null ? [] : [{ code: 'held', detail: step.address }];
    return [...held, ...said.filter(({ code }) => STAYS.test(code))].map(({ code, detail }) => ({
      code,
      detail,
      subject: JSON.stringify(step),
    }));
  });
  const ofRun = diagnostics
    .filter(({ code }) => STAYS.test(code))
    .map((one) => ({ ...one, subject: JSON.stringify(one) }));
  return [...ofSteps, ...ofRun];
}

export class Player {
  readonly #place = new Workplace({ hasProject: true, isInstant: true });
  readonly #playbook: Playbook;
  readonly #empty: Moment;
  #original: Deployed | undefined;

  constructor(playbook: Playbook) {
    this.#playbook = playbook;
    this.#empty = this.#place.moment();
    for (const [name, text] of Object.entries(playbook.files)) this.#place.write(name, text);
  }

  close(): void {
    this.#place.close();
  }

  /** The legs "A, B" and "A, B, A". None if B is no playbook that a fresh cloud takes. */
  async play({ name, steps }: Edit): Promise<Leg[]> {
    const { edited } = this.#playbook;
    this.#original ??= await this.#deploy(this.#empty, edited);
    if (this.#original.outcome !== 'applied')
      throw new Error(`The playbook does not apply:\n${this.#original.printed}`);
    const fresh = await this.#deploy(this.#empty, steps);
    if (fresh.outcome !== 'applied') return [];
    const there = await this.#deploy(this.#original.moment, steps);
    const first = await this.#judge(name, 'A, B', there, fresh);
    if (there.outcome !== 'applied') return [first];
    const back = await this.#deploy(there.moment, edited);
    return [first, await this.#judge(name, 'A, B, A', back, this.#original)];
  }

  async #deploy(from: Moment, steps: readonly JsonObject[]): Promise<Deployed> {
    const place = this.#place;
    place.returnTo(from);
    place.wait(3_600_000);
    place.write('playbook.yaml', textOf(this.#playbook, steps));
    const plan = await place.run<Partial<PlanDocument>>('plan', 'playbook.yaml');
    const { digest, steps: planned = [], diagnostics = [] } = plan;
    if (!digest || planned.some(({ change }) => change === 'blocked'))
      return { outcome: 'refused', printed: plan.printed, remarks: [], moment: from };
    const done = await place.run<ApplyDocument>('apply', 'playbook.yaml', '--confirm', digest);
    const outcome = done.code === 0 || done.code === 2 ? 'applied' : 'failed';
    const remarks = outcome === 'failed' ? [] : [...remarksIn({ steps: planned, diagnostics }), ...remarksIn(done)];
    const moment = place.moment();
    const sent = moment.writes.slice(from.writes.length).map(({ text, payload }) => `${text} ${payload}\n`);
    return {
      outcome,
      isHeld: done.code === 2,
      printed: [plan.printed, ...sent, done.printed].join(''),
      remarks,
      moment,
    };
  }

  /** `run` is the last one that the workplace has made. */
  async #judge(name: string, way: string, run: Deployed, fresh: Deployed): Promise<Leg> {
    if (run.outcome === 'refused') return { verdict: 'refused', faults: [], exceptions: [], transcript: run.printed };
    const differences = differencesBetween(run.moment, fresh.moment);
    const remarks = run.remarks.filter(({ detail }) => !fresh.remarks.some((one) => one.detail === detail));
    const exceptionOf = (finding: string) =>
      Object.entries(EXCEPTIONS).find(([, { fits, edit }]) => fits.test(finding) && edit?.test(name) !== false)?.[0];
    const isNamed = ({ line, names }: Difference) =>
      exceptionOf(line) === undefined && remarks.some(({ subject }) => names.some((one) => subject.includes(one)));
    const alarms = differences.length > 0 ? [] : remarks.filter(({ code }) => code === 'EDIT_OPEN');
    // Google's fields that no update can clear have only a note. A revert has none of them, since it follows an update.
    const mustHold = !run.isHeld && (way === 'A, B, A' || isOnYandex(this.#playbook));
    const findings =
      run.outcome === 'failed'
        ? [`the apply fails: ${run.printed.replace(/\s+/g, ' ').replace(/^.*?(?=error\[)/, '')}`]
        : [
            ...differences.filter((one) => !isNamed(one)).map(({ line }) => line),
            ...differences.filter((one) => mustHold && isNamed(one)).map(({ line }) => `${line}${WITH_EXIT_0}`),
            ...new Set(alarms.map(({ detail }) => `a false alarm: ${detail}`)),
            ...(await this.#furtherChanges()),
            ...(isOnYandex(this.#playbook) && !run.isHeld ? await this.#drift() : []),
          ];
    const faults = findings.filter((finding) => exceptionOf(finding) === undefined).map((one) => `${way}: ${one}`);
    const exceptions = [...new Set(findings.flatMap((finding) => exceptionOf(finding) ?? []))];
    return {
      verdict: faults.length > 0 ? 'fault' : !differences.some(isNamed) ? 'same' : run.isHeld ? 'held' : 'warned',
      faults,
      exceptions,
      transcript: run.printed,
    };
  }

  async #drift(): Promise<string[]> {
    const { code, printed } = await this.#place.run('drift', 'playbook.yaml');
    return code === 0 ? [] : [`drift exits ${code}: ${printed.replace(/\s+/g, ' ')}`];
  }

  async #furtherChanges(): Promise<string[]> {
    const { steps = [] } = await this.#place.run<Partial<PlanDocument>>('plan', 'playbook.yaml');
    const changing = steps.filter(({ change, held }) => held === null && !['none', 'read', 'skipped'].includes(change));
    return changing.map(
      ({ address, change, diff }) => `the next plan has ${change} for ${address}: ${JSON.stringify(diff)}`,
    );
  }
}
