// The schemas of what infra prints and logs. Later versions add keys, so no object here refuses unknown ones.
// The documents' types are inferred from them, so a new key starts here.

import * as z from 'zod/mini';
import { event } from './events.ts';
import { FACT_KEYS, plan } from './plans.ts';
import { report } from './reports.ts';

export const RESULT_SCHEMAS = { plan, report, fact: z.object(FACT_KEYS), event };
