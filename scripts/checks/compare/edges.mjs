// Records which steps each step of a plan waits for. No digest or report shows all of that.
import { join } from 'node:path';

const FINISH_PLAN = 'export function finishPlan(';

/** A plugin of the bundler, with which plan-run.ts also exports `finishedPlans`. */
export function keepingPlans(checkout) {
  return {
    name: 'keeping-plans',
    transform(code, id) {
      if (id !== join(checkout, 'src/plan/plan-run.ts')) return null;
      if (!code.includes(FINISH_PLAN)) throw new Error(`${id} does not export finishPlan.`);
      return `${code.replace(FINISH_PLAN, 'function finishUnkept(')}
        export const finishedPlans = [];
        export function finishPlan(...given) {
          finishedPlans.push(finishUnkept(...given));
          return finishedPlans.at(-1);
        }`;
    },
  };
}

/** For each step, the steps that it waits for, each with the sorts of edge that ask for more than order. */
export function edgesOf({ steps }) {
  const waitsOf = ({ dependsOn, after, edges: further = [] }) => {
    const edges = [{ sort: 'dependency', to: dependsOn }, { sort: 'order', to: after }, ...further];
    const sorts = new Map();
    for (const { sort, to } of edges)
      for (const address of [to].flat().filter((one) => steps.has(one)))
        sorts.set(address, (sorts.get(address) ?? new Set()).add(sort));
    return Object.fromEntries([...sorts].map(([address, all]) => [address, describe(all)]));
  };
  return Object.fromEntries([...steps].map(([address, { item }]) => [address, waitsOf(item)]));
}

function describe(sorts) {
  const stricter = [...sorts].filter((sort) => sort !== 'order' && sort !== 'callersGrant');
  return stricter.sort().join(', ') || 'order';
}
