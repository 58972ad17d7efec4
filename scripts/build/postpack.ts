import { restoreManifest } from './packed-manifest.ts';

restoreManifest();
