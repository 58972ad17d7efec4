import { followPage } from '../support/reader.ts';

followPage('docs/guides/noetl.md', { 'Coming from NoETL': (reader) => reader.write('facts.jsonl', '') });
