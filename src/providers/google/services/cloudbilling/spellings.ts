import type { Spellings } from '../../definition/spellings.ts';

export const spellings: Spellings = { containers: ['billingAccounts'] };
