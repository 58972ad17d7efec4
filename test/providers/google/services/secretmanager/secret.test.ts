import { describeEdits, PAST, SOON } from '../support/verdicts.ts';

describeEdits('secretmanager.secrets', [['rotation.nextRotationTime', SOON, PAST, 'moved']]);
