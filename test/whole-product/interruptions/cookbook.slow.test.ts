import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { yamlText } from '../../support/cloud/playbooks.ts';
import { ROOT } from '../../support/program/cli-process.ts';
import { RECIPES } from '../../support/scenes/recipes.ts';
import { EDITS } from './support/edits.ts';
import { EXCEPTIONS, type Exception } from './support/exceptions.ts';
import { differencesBetween, outcomeOf } from './support/outcome.ts';
import { applyIn, followAdvice, planIn, type Report } from './support/person.ts';
import { GOOGLE_ACCESS, type Moment, Workplace } from './support/workplace.ts';

// Interrupts the create and an edit of each recipe at each write, follows the advice, and compares the end with an
// undisturbed run's. `-t yc-database` chooses one recipe.

const NAMED = RECIPES.map((recipe) => ({ ...recipe, name: String(parse(recipe.text).metadata.name) }));
type Recipe = (typeof NAMED)[number];

interface Interruption {
  readonly title: string;
  /** Leaves the workplace as the interrupted apply does. Returns that apply's report, or null if it was killed. */
  strike(): Promise<Report | null>;
}

const BY_NAME = NAMED.map((recipe) => [recipe.name, recipe] as const);

test.each(BY_NAME)('%s ends as undisturbed after each interruption', { timeout: 900_000 }, async (name, recipe) => {
  const place = new Workplace({ hasProject: !recipe.text.includes('cloudresourcemanager.projects.ensure') });
  onTestFinished(() => place.close());
  writeFiles(place, recipe);
  await sweep(place, `${name} create`);
  writeFiles(place, edited(recipe));
  await sweep(place, `${name} edit`);
});

test('the manual states the reason of each exception', () => {
  for (const { page, reason } of EXCEPTIONS) expect(readFileSync(join(ROOT, 'docs', page), 'utf8')).toContain(reason);
});

/** Plays each interruption of the next apply, and leaves the workplace as the undisturbed apply does. */
async function sweep(place: Workplace, apply: Exception['applies'][number]): Promise<void> {
  const plan = await planIn(place);
  expect(plan.code, plan.printed).toBe(0);
  const { report, interruptions } = await undisturbed(place, plan.digest);
  const expected = await outcomeOf(place, report);
  expect(expected).toEqual(expect.arrayContaining(['plan.exit = 0', 'drift.exit = 0']));
  const end = place.moment();

  const exceptions = EXCEPTIONS.filter(({ applies }) => applies.includes(apply));
  const used: Exception[] = [];
  for (const { title, strike } of interruptions) {
    const screen: string[] = [];
    const differences = await followAdvice(place, plan.digest, await strike(), screen).then(
      async (last) => differencesBetween(expected, await outcomeOf(place, last)),
      (error: Error) => [error.message],
    );
    const excuses = exceptions.filter((exception) => isCaseOf(exception, differences));
    const faults = differences.filter((line) => !excuses.some(({ lines }) => lines.test(line)));
    expect.soft(faults, [`${apply}, ${title}`, ...screen].join('\n')).toEqual([]);
    used.push(...excuses);
  }
  place.returnTo(end);

  const counts = exceptions.map((one) => `\n  ${used.filter((other) => other === one).length} excused: ${one.reason}`);
  console.log(`${apply}: ${interruptions.length} interruptions${counts.join('')}`);
  const needless = exceptions.filter((one) => !used.includes(one));
  expect(needless).toEqual([]);
}

function isCaseOf({ lines, warning }: Exception, differences: readonly string[]): boolean {
  const isTold = warning === undefined || differences.some((line) => line.startsWith(`+ plan.said[] = ${warning}:`));
  return isTold && differences.some((line) => lines.test(line));
}

/**
 * Applies the plan, and lists the ways to interrupt that. For each write, the run is killed before the request arrives,
 * before the response does, or while it polls a logged operation; or only the response is lost.
 */
async function undisturbed(place: Workplace, digest: string | null) {
  const start = place.moment();
  const interruptions: Interruption[] = [];
  let [writes, beforeWrite, lastKill] = [0, start, start];
  const kill = (title: string, moment: Moment) => {
    const strike = async () => {
      place.returnTo(moment);
      return null;
    };
    interruptions.push({ title, strike });
    lastKill = moment;
  };
  const hasNewRows = ({ log }: Moment) => log?.length !== lastKill.log?.length;
  place.beforeWrite = () => {
    beforeWrite = place.moment();
  };
  place.onServed = ({ kind, text }) => {
    if (kind === 'read') return;
    const moment = place.moment();
    // Without new rows, the last kill has left the same behind.
    if (kind === 'poll' && hasNewRows(moment)) kill(`killed during ${text}`, moment);
    if (kind === 'poll') return;
    if (hasNewRows(beforeWrite)) kill(`killed before ${text}`, beforeWrite);
    kill(`killed after ${text}`, moment);
    const nth = ++writes;
    interruptions.push({ title: `no response to ${text}`, strike: () => losingResponse(place, start, digest, nth) });
  };
  const report = await applyIn(place, digest);
  place.stopWatching();
  expect(report.code, report.printed).toBe(0);
  expect(writes).toBeGreaterThan(0);
  return { report, interruptions };
}

async function losingResponse(place: Workplace, start: Moment, digest: string | null, nth: number): Promise<Report> {
  let writes = 0;
  place.returnTo(start);
  place.onServed = ({ kind }) => (kind === 'write' && ++writes === nth ? 'lose the response' : undefined);
  const report = await applyIn(place, digest);
  place.stopWatching();
  expect(writes).toBeGreaterThanOrEqual(nth);
  return report;
}

function writeFiles(place: Workplace, { page, text, files }: Recipe): void {
  const playbook = parse(text);
  const access = page === 'google.md' ? GOOGLE_ACCESS : {};
  place.write('playbook.yaml', yamlText({ ...playbook, defaults: { ...playbook.defaults, ...access } }));
  for (const file of files) place.write(file.name, file.text);
}

function edited(recipe: Recipe): Recipe {
  const edit = EDITS[recipe.name] ?? expect.fail(`Add an edit of ${recipe.name} to support/edits.ts.`);
  for (const [before] of edit) expect([recipe, ...recipe.files].map(({ text }) => text).join('\n')).toContain(before);
  const replaced = (text: string) => edit.reduce((all, [before, after]) => all.replace(before, after), text);
  const files = recipe.files.map(({ name, text }) => ({ name, text: replaced(text) }));
  return { ...recipe, text: replaced(recipe.text), files };
}
