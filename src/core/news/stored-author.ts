import * as z from 'zod/mini';
import { AUTHOR_TOOLS } from '../documents/enums.ts';

/** An author as an earlier report or an issue has stored it. Further keys are dropped. */
export const storedAuthor = z.object({
  who: z.string(),
  via: z.nullable(z.string()),
  time: z.string(),
  method: z.string(),
  tool: z.nullable(z.enum(AUTHOR_TOOLS)),
});
