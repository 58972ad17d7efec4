import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = { userFields: ['replicaNames'], addressFields: ['ipAddresses'] };
