import { diagnostic } from '../../../src/core/diagnostics.ts';
import { failureView } from '../../../src/views/model/failure.ts';
import { verbatimView } from '../../../src/views/model/verbatim.ts';
import { applyView } from '../../../src/views/model/verbs/apply.ts';
import { planView } from '../../../src/views/model/verbs/plan.ts';
import { type View, view } from '../../../src/views/model/view.ts';
import { escapeText } from '../../../src/views/text.ts';
import { HOSTILE_NAMES, hostilePlan, hostileReport } from './hostile.ts';
import { PLAIN } from './plans.ts';

export const RUN = { command: 'plan', version: '1.2.3', playbook: 'org.yaml', pathOf: (file: string) => file };

export const NAMES = [
  ...HOSTILE_NAMES.filter(({ length }) => length < 100),
  '@team _@acme/x #1 !2 GH-3',
  '</pre></details><img src=x>',
  '<!-- ]]> \uffff',
  '```\n# a | b',
  '![a](https://a.example)',
  '**a** _b_ ~c~ www.a.example',
  '/merge',
  '1. a',
  '---',
  '    a',
  'a,line=9%0A&#64;b',
];

export const VIEWS: Readonly<Record<string, (name: string) => View>> = {
  plan: (name) => {
    const plan = hostilePlan(name);
    return planView({ ...plan, steps: plan.steps.filter(({ change }) => change === 'replace') }, PLAIN);
  },
  apply: (name) => applyView(hostileReport(name), PLAIN),
  failure: (name) =>
    failureView('apply', [diagnostic('STALE', name)], [{ address: name, field: name, then: name, now: name }]),
  sentences: (name) => view({ title: escapeText(name), summary: escapeText(name), closing: [escapeText(name)] }),
  verbatim: (name) => verbatimView(escapeText(name)),
};
