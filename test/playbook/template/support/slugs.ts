// Cases for the source, and for the built program.

export const SLUGS: readonly [string, number, RegExp][] = [
  ['pr-12', 5, /^pr-12$/],
  ['Feature/Übung_2', 30, /^feature-ubung-2-[0-9a-f]{6}$/],
  ['a-very-long-branch', 14, /^a-very-[0-9a-f]{6}$/],
  ['12', 20, /^x12-[0-9a-f]{6}$/],
];
