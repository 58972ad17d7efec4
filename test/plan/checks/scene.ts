import { hintText } from '../../../src/core/command-hints.ts';
import type { PresentObservation } from '../../../src/core/steps/action-spec.ts';
import type { ProviderCatalogue } from '../../../src/core/steps/catalogue.ts';
import type { Playbook } from '../../../src/core/steps/step.ts';
import type { Assessment } from '../../../src/core/steps/write-assessment.ts';
import type { Moment } from '../../../src/plan/checks/check-type.ts';
import type { EnginePorts, VerbOptions } from '../../../src/plan/engine-ports.ts';
import type { ReadSession } from '../../../src/providers/lifecycle-provider.ts';
import { PROVIDER } from '../../support/in-memory/actions.ts';
import { memoryCatalogue } from '../../support/in-memory/catalogue.ts';
import { House, reportOf } from '../../support/in-memory/house.ts';
import { playbookOf, type StepMaker } from '../../support/in-memory/playbooks.ts';
import { MemoryProvider } from '../../support/in-memory/provider.ts';
import { MemorySession } from '../../support/in-memory/session.ts';

/** A house in which a write meets some trouble at one moment. The fields override its usual parts. */
export class Scene extends House {
  readonly #moment: Moment;
  #lateTrouble = (): unknown => undefined;
  catalogue: Partial<ProviderCatalogue> = {};
  session: Partial<Pick<ReadSession, 'reviewAccess'>> = {};
  /** What a read of the box `it` also shows. */
  seen: Partial<PresentObservation> = {};
  assessment: Partial<Assessment> = {};
  settings: Partial<EnginePorts> = {};
  options: Partial<VerbOptions> = {};
  playbook: Partial<Playbook> = {};

  constructor(moment: Moment) {
    super();
    this.#moment = moment;
  }

  /** For the moment before the write, the trouble comes only once the apply has planned. */
  meet(trouble: () => unknown): void {
    if (this.#moment === 'beforeWrite') this.#lateTrouble = trouble;
    else trouble();
  }

  override ports(overrides: Partial<EnginePorts> = {}): EnginePorts {
    const provider = Object.assign(new MemoryProvider(this.cloud), { openSession: () => this.#openSession() });
    return super.ports({
      catalogues: new Map([[PROVIDER, { ...memoryCatalogue, ...this.catalogue }]]),
      pool: { open: async () => ({ kind: 'open', provider }), close: () => provider.close() },
      ...this.settings,
      ...overrides,
    });
  }

  #openSession(): MemorySession {
    const plain = new MemorySession(this.cloud);
    const troubled: Pick<MemorySession, 'observe' | 'assess'> = {
      observe: async (target) => {
        const seen = await plain.observe(target);
        return seen.kind === 'present' && target.desired['name'] === 'it' ? { ...seen, ...this.seen } : seen;
      },
      assess: async (write, target) => ({ ...(await plain.assess(write, target)), ...this.assessment }),
    };
    return Object.assign(new MemorySession(this.cloud), troubled, this.session);
  }

  /** Runs the command of the scene's moment. Returns a line for each diagnostic, after the fate of its step. */
  async play(steps: readonly StepMaker[]): Promise<string> {
    const results = await this.#run({ ...playbookOf(steps), ...this.playbook });
    const lines = results.flatMap(({ isStopped, diagnostics }) =>
      diagnostics.map(({ detail }) => `${isStopped ? 'stopped' : 'goes on'}: ${hintText(detail)}`),
    );
    return lines.join('\n');
  }

  async #run(playbook: Playbook) {
    const run = { options: this.options };
    if (this.#moment === 'plan') {
      const { plan } = await this.plan(playbook, run);
      return plan.steps.map(({ change, diagnostics }) => ({ isStopped: change === 'blocked', diagnostics }));
    }
    if (this.#moment === 'exec') {
      const steps = playbook.steps.map((step) => ({ ...step, dryRun: false }));
      const { lines, diagnostics } = await this.exec({ ...playbook, steps }, run);
      return [{ isStopped: lines.some(({ status }) => status === 'error'), diagnostics }];
    }
    const emit: EnginePorts['emit'] = ({ type }) => {
      if (type !== 'plan_summary') return;
      this.#lateTrouble();
      this.clock.advance(60_000);
    };
    const { steps } = reportOf(await this.apply(playbook, run, this.ports({ emit })));
    return steps.map(({ outcome, diagnostics }) => ({ isStopped: outcome === 'refused', diagnostics }));
  }
}
