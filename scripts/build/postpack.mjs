import { restoreManifest } from './packed-manifest.mjs';

restoreManifest();
