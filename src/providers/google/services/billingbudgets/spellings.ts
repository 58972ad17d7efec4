import type { Spellings } from '../../definition/spellings.ts';

export const spellings: Spellings = { notInInventory: ['billingbudgets.budgets'] };
