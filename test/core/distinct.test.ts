import { expect, test } from 'vitest';
import { distinctBy } from '../../src/core/distinct.ts';

const WORDS = ['ant', 'bee', 'ape', 'cat'];
const initial = (word: string) => word[0];

test('the last item with a key takes the place of the first', () => {
  expect(distinctBy(WORDS, initial)).toEqual(['ape', 'bee', 'cat']);
});

test('the first item with a key stays, if it is to win', () => {
  expect(distinctBy(WORDS, initial, 'first')).toEqual(['ant', 'bee', 'cat']);
});
