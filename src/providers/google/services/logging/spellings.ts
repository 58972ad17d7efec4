import { BUILT_IN, type Spellings } from '../../definition/spellings.ts';

export const spellings: Spellings = {
  madeBy: ({ name }) => (/\/_(Default|Required|AllLogs)$|\/(settings|cmekSettings)$/.test(name) ? BUILT_IN : null),
};
