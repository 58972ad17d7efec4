// A time of day in UTC, as an input and as `yc` shows it.
import * as z from 'zod/mini';
import { type FieldOptions, type InputField, textField } from '../../kit/inputs.ts';
import { int } from '../yc/response-schemas.ts';
import { quoted } from './formats.ts';

export function clockField(key: string, options: FieldOptions = {}): InputField {
  return textField(key, {
    ...options,
    normalize: (time) => time.replace(/^\d:/, '0$&'),
    rule: (time) => (/^([01]\d|2[0-3]):[0-5]\d$/.test(time) ? null : `${quoted(time)} is not a time such as "22:00".`),
  });
}

export const clockRow = z.object({ hours: z._default(int, 0), minutes: z._default(int, 0) });

export function clockText(time: z.infer<typeof clockRow> | undefined): string {
  return [time?.hours ?? 0, time?.minutes ?? 0].map((part) => String(part).padStart(2, '0')).join(':');
}
