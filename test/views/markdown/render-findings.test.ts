import { expect, test } from 'vitest';
import { renderMarkdown } from '../../../src/views/markdown/render.ts';
import { entry, list, view } from '../../../src/views/model/view.ts';

test.each([450, 650, 2500])('a report of %i findings keeps each name, and the authors', (length) => {
  const entries = Array.from({ length }, (_, at) => {
    const author = `by ${at % 2 === 0 ? 'ann' : 'bob'}@acme.example`;
    return entry(`google:pubsub:topics:projects/acme-shop/topics/t${at}x`, { author, details: [author] });
  });
  const text = renderMarkdown(view({ sections: [list('Live', 'bold', entries)] }), {
    command: 'orphans',
    room: 40_000,
  });
  expect(text.length).toBeLessThanOrEqual(40_000);
  expect(text.match(/t\d+x/g)).toHaveLength(length);
  expect(text).toMatch(/by ann@.*by bob@/s);
});
