import { expect, it } from 'vitest';
import { uploadRequest } from '../../../../../src/providers/google/services/storage/upload.ts';

it.each([
  ['a.ttf', 'font/ttf'],
  ['a.webm', 'video/webm'],
  ['a.mp3', 'audio/mpeg'],
])('gives %s the type %s only if it is new', (name, contentType) => {
  const declared = { name: `b/site/o/${name}` };
  expect(uploadRequest(declared, null).body).toEqual({ name, contentType });
  expect(uploadRequest(declared, { generation: '1' }).body).toEqual({ name });
});
