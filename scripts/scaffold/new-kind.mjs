// npm run new:kind -- <cloud>.<service>.<kind>: writes a new kind's files, and updates docs/reference/actions.md.
import { fail } from './write-files.mjs';

const [, , name = ''] = process.argv;
if (/^google(\.\w+){2,}$/.test(name)) await import('./google-kind.mjs');
else if (/^yandex\.[a-z][a-z\d]*\.[a-z][a-z\d_]*$/.test(name)) await import('./yandex-kind.mjs');
else fail('Usage: npm run new:kind -- KIND, such as google.pubsub.schemas or yandex.compute.placement_group');
