import { describe, expect, it } from 'vitest';
import { eventlogSource } from '../../../src/library/workspace/workspace.ts';

describe('an event log', () => {
  it.each([
    ['log.jsonl', '/base/log.jsonl'],
    ['/abs/log.jsonl', '/abs/log.jsonl'],
    ['file:log.jsonl', '/base/log.jsonl'],
    ['file:///abs/a%20b.jsonl', '/abs/a b.jsonl'],
  ])('%s is a file', (url, expected) => {
    expect(eventlogSource(url, '/base', true)).toEqual({ kind: 'file', path: expected });
  });

  it.each([
    ['-', true, 'LOG_READ_ONLY'],
    ['https://noetl.example', true, 'LOG_READ_ONLY'],
    ['postgres://user:secret@db', true, 'USAGE'],
    ['ftp://bucket/log', true, 'USAGE'],
    ['', true, 'USAGE'],
    ['file://elsewhere/log', true, 'USAGE'],
  ])('%s (to write: %s) is refused', (url, mustWrite, code) => {
    expect(() => eventlogSource(url, '/base', mustWrite)).toThrow(new RegExp(`^${code}: (?!.*secret)`));
  });
});

describe('a read-only event log', () => {
  it.each([
    ['-', { kind: 'stdin' }],
    ['https://noetl.example/x?tenant=a', { kind: 'server', url: 'https://noetl.example/x?tenant=a' }],
  ])('%s is taken by verbs that only read', (url, expected) => {
    expect(eventlogSource(url, '/base', false)).toEqual(expected);
  });
});
