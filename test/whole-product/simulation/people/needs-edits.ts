// The team edits the needed stack's outputs, and the steps that read them.
import { isYandex } from '../kinds/catalogue.ts';
import { hasLabels } from '../kinds/kind.ts';
import { HUBS, isHub, isSpoke, outputTemplate, SPOKES } from '../kinds/roles.ts';
import { TIER } from '../outputs.ts';
import type { Resource } from '../playbooks.ts';
import { declare, type Editing, MOST_STEPS, setting, takeOut } from './editor.ts';

const VALUES = ['first', 'second', 'third'];

function cloudOf({ cast }: Pick<Editing, 'cast'>): 'google' | 'yandex' {
  return cast.some(isYandex) ? 'yandex' : 'google';
}

/** Brings back the outputs and the hub, if the team has removed them. Returns the hub. */
export function publishAgain(editing: Pick<Editing, 'dice' | 'playbook' | 'cast' | 'nextNumber'>): Resource {
  const { publishing, resources } = editing.playbook;
  if (publishing !== undefined) publishing.hasOutputs = true;
  return resources.findLast(({ kind }) => isHub(kind)) ?? declare(editing, HUBS[cloudOf(editing)], false, {});
}

function editOutputs(editing: Editing): string | null {
  const { dice, playbook } = editing;
  if (playbook.publishing === undefined) return null;
  const [team, tier] = [dice.pick(VALUES), dice.pick(VALUES)];
  const { edits, step } = publishAgain(editing);
  playbook.publishing.team = team;
  edits[`input.${TIER}`] = tier;
  return `publishes the team ${team}, and ${step} with the tier ${tier}`;
}

/** One pull request gives the needed stack a new hub, and each dependant new spokes. */
function renewHub(editing: Editing): string {
  publishAgain(editing);
  const renewed = editing.playbooks.flatMap((playbook) =>
    playbook.resources
      .filter(({ kind }) => isHub(kind) || isSpoke(kind))
      .map((old) => {
        const { edits, step } = declare({ ...editing, playbook }, old.kind, false, {});
        for (const key of ['until', 'poll', 'enabled']) edits[key] = old.edits[key];
        return `${takeOut(playbook, old)} by ${step}`;
      }),
  );
  return `replaces ${renewed.join(', ')}`;
}

function dropOutputs({ playbook: { publishing } }: Editing): string | null {
  if (publishing === undefined) return null;
  publishing.hasOutputs = false;
  return 'removes the outputs';
}

/** While the condition is unknown, `--all` defers the stack. */
function addSpoke(editing: Editing): string | null {
  const { dice, playbook } = editing;
  if (playbook.resources.length >= MOST_STEPS) return null;
  const { edits, step } = declare(editing, SPOKES[cloudOf(editing)], false, {});
  edits[`input.${TIER}`] = outputTemplate(dice.pick(['team', 'tier']));
  if (dice.chance(0.3)) edits['enabled'] = '{{ needs.base.outputs.source != needs.base.outputs.tier }}';
  return `adds ${step} on the published hub${edits['enabled'] ? ', with a condition' : ''}`;
}

/** Of the needed stack's first playbook. */
export const OUTPUT_EDITS = { 'edit outputs': editOutputs, 'renew hub': renewHub, 'drop outputs': dropOutputs };

/** Of a dependant's playbook. A shared step reads no output, since the needed stack may copy it. */
export const READER_EDITS = {
  'add spoke': addSpoke,
  'read output': setting(({ kind, isShared }) =>
    hasLabels(kind) && !isShared ? [[`input.${TIER}`, outputTemplate('team'), outputTemplate('tier')]] : [],
  ),
};
