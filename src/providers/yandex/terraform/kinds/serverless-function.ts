import { listOf } from '../../../../core/values/value.ts';
import { blockOf, type TerraformKind } from '../attributes.ts';
import { DEPLOYMENT, deployment, RUNTIME_SETTINGS } from './serverless-container.ts';

export const terraform: TerraformKind = {
  ...DEPLOYMENT,
  type: 'yandex_function',
  details: (source) => {
    const { bucket_name: bucket, object_name: object, sha_256: digest } = blockOf(source['package']);
    const description = `infra package=${bucket}/${object} sha256=${digest}`;
    return [{ ...deployment(source), description, tags: ['$latest', ...listOf(source['tags'])] }];
  },
  fromState: ['package_bucket_name', 'package_object_name', 'package_sha256'],
  undeclarable: [...RUNTIME_SETTINGS, 'tmpfs_size'],
  code: { attribute: 'version', field: 'version' },
  unread: { 'content.zip_filename': ['source_path'] },
};
