import { describe, expect, test } from 'vitest';
import { renderMarkdown } from '../../../src/views/markdown/render.ts';
import { planView } from '../../../src/views/model/verbs/plan.ts';
import { renderGithub } from '../../../src/views/pipeline/github.ts';
import { renderJunit } from '../../../src/views/pipeline/junit.ts';
import { renderSarif } from '../../../src/views/pipeline/sarif.ts';
import { whyUnprintable } from '../support/hostile.ts';
import { NAMES, RUN, VIEWS } from '../support/named-views.ts';
import { readAnnotations, readXml } from '../support/parsed.ts';
import { DIGEST, mixedPlan, PLAIN } from '../support/plans.ts';

describe.each(Object.entries(VIEWS))('a name in the view of %s', (_, viewOf) => {
  const keysOf = (annotations: string) => readAnnotations(annotations).map(Object.keys);
  const tagsOf = (xml: string) => readXml(xml).map((element) => element.name);
  const plain = viewOf('harmless');
  const harmless = {
    annotations: keysOf(renderGithub(plain, RUN)),
    junit: tagsOf(renderJunit(plain, RUN)),
  };

  test.each(NAMES)('%j stays text in annotations, JUnit and SARIF', (name) => {
    const shown = viewOf(name);
    const [annotations, junit, sarif] = [renderGithub(shown, RUN), renderJunit(shown, RUN), renderSarif(shown, RUN)];
    expect(keysOf(annotations)).toEqual(harmless.annotations);
    expect(tagsOf(junit)).toEqual(harmless.junit);
    for (const { message } of JSON.parse(sarif).runs[0].results) expect(message.text).not.toMatch(/(?<!\\)\]\(/);
    expect(whyUnprintable(sarif + junit + annotations.replace(/^::/gm, ''))).toBeNull();
  });
});

describe('a plan with one step of every kind', () => {
  const shown = planView(mixedPlan(), PLAIN);

  test.each([renderMarkdown, renderGithub, renderSarif, renderJunit])('%o hides nothing', (render) => {
    const output = render(shown, RUN);
    const names = shown.sections.flatMap(({ entries }) => entries.map(({ name }) => name));
    for (const text of [
      ...names,
      'Deletions',
      'labels.env: dev → prod',
      'undelete the folder first',
      'LOG_NOT_KEPT',
      DIGEST,
    ])
      expect(output).toContain(text);
  });

  test('annotations start with errors and dangers, at their lines', () => {
    expect(readAnnotations(renderGithub(shown, RUN)).slice(0, 2)).toMatchObject([
      { level: 'error', file: 'org.yaml', line: '12', col: '5', title: 'PARENT_DELETED: The parent was deleted' },
      { level: 'warning', title: 'Deletions', message: 'removed: delete project acme-old "Acme Old"' },
    ]);
  });

  test('each SARIF result has its rule and a file', () => {
    const [{ tool, results }] = JSON.parse(renderSarif(shown, RUN)).runs;
    expect(results[1]).toMatchObject({ ruleId: 'deletion', level: 'warning' });
    for (const { ruleId, ruleIndex, locations } of results) {
      expect(tool.driver.rules[ruleIndex].id).toBe(ruleId);
      expect(locations[0].physicalLocation.artifactLocation.uri).toBe('org.yaml');
    }
  });

  test('JUnit fails the blocked step, and skips the held and the unread one', () => {
    expect(readXml(renderJunit(shown, RUN))[1]?.attributes).toMatchObject({ tests: '10', failures: '1', skipped: '2' });
  });
});
