import { restoreDependencies } from './packed-manifest.mjs';

restoreDependencies();
