import { expect, test } from 'vitest';
import { EarlyAnswers } from '../../../src/providers/kit/prefetched-responses.ts';

const answer = (text: string) => async () => text;

test('an early answer serves the same request once, and no other', async () => {
  const answers = new EarlyAnswers<string>();
  await answers.ask('v1/topic', answer('early'));
  expect(await answers.take('v2/topic', answer('own'))).toBe('own');
  expect(await answers.take('v1/topic', answer('own'))).toBe('early');
  expect(await answers.take('v1/topic', answer('again'))).toBe('again');
});

test('the reader ahead repeats no request of the session', async () => {
  const answers = new EarlyAnswers<string>();
  await answers.take('topic', answer('own'));
  expect(await answers.ask('topic', answer('early'))).toBe('own');
});

test('a drop forgets the answers, and a request that it cuts short is sent again', async () => {
  const answers = new EarlyAnswers<string>();
  await answers.ask('done', answer('early'));
  void answers.ask('slow', ({ dropped }) => new Promise((end) => dropped.addEventListener('abort', () => end('cut'))));
  const waiting = answers.take('slow', answer('own'));
  answers.drop();
  await answers.ask('late', answer('early'));
  const taken = [waiting, answers.take('done', answer('own')), answers.take('late', answer('own'))];
  expect(await Promise.all(taken)).toEqual(['own', 'own', 'own']);
});
