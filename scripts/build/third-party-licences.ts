import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { BundledPackage } from './bundled-packages.ts';

type Package = Omit<BundledPackage, 'needs'>;

const PROVIDER_FACTS = `The files in provider-facts/ and limits/ have field paths, flags and the bounds of values from magic-modules, and none of its code or text.

Source: https://github.com/GoogleCloudPlatform/magic-modules, by Google LLC and its contributors.
Its YAML definitions are under the Apache License 2.0: https://www.apache.org/licenses/LICENSE-2.0
Its Go schemas, in mmv1/third_party/terraform, are under the Mozilla Public License 2.0: https://mozilla.org/MPL/2.0/

The files in defaults/ have the default values of fields, and no code or text. They come from magic-modules, from Google's
discovery documents, and from the responses that these projects have recorded, all under the Apache License 2.0:
https://github.com/GoogleCloudPlatform/k8s-config-connector, https://github.com/GoogleCloudPlatform/gcpdiag
and https://github.com/cloud-custodian/cloud-custodian.

The names of Terraform's types and arguments come from there, from https://github.com/hashicorp/terraform-provider-google
and from https://github.com/yandex-cloud/terraform-provider-yandex. Both providers are under the Mozilla Public License 2.0.

The types and bounds of PostgreSQL's settings come from https://github.com/yandex-cloud/cloudapi,
Copyright (c) 2018 YANDEX LLC, under the MIT License: https://opensource.org/license/mit
`;

const ROLE_TABLES = `The names of Google's roles, and of their permissions, come from https://github.com/iann0036/iam-dataset.

${readFileSync(new URL('./iam-dataset-licence.txt', import.meta.url), 'utf8')}`;

const SERVICE_AGENTS = `The addresses of Google's service agents come from https://cloud.google.com/iam/docs/service-agents,
by Google LLC, under CC BY 4.0: https://creativecommons.org/licenses/by/4.0/

They were extracted by https://github.com/GoogleCloudPlatform/cloud-foundation-fabric, at commit 11c1d2488,
which is under the Apache License 2.0. Firebase's management account and two older google.com addresses were added.
`;

/** Words that only the full text of each licence has. A notice that merely links to its licence lacks them. */
const TERMS: Readonly<Record<string, string>> = {
  'Apache-2.0': 'TERMS AND CONDITIONS FOR USE, REPRODUCTION, AND DISTRIBUTION',
  'BSD-3-Clause': 'Redistribution and use in source and binary forms',
  ISC: 'Permission to use, copy, modify, and',
  MIT: 'Permission is hereby granted, free of charge',
};

/** infra has this licence too. Unlike the others, its text is the same for every copyright holder. */
const APACHE = readFileSync(new URL('../../LICENSE', import.meta.url), 'utf8');

/** The licence texts of the bundled packages, which must ship with their code. Throws if a text is not found. */
export function thirdPartyLicences(packages: readonly Package[]): string {
  return [...packages.map(noticeOf), ROLE_TABLES, SERVICE_AGENTS, PROVIDER_FACTS].join(`\n${'-'.repeat(80)}\n\n`);
}

function noticeOf(found: Package): string {
  const { name, version, license = 'no licence' } = found;
  const texts = textsOf(found, /^(licen[cs]e|notice)([.-](?![cm]?[jt]s|json).*)?$/i);
  if (!hasTerms(texts, license)) texts.push(...readmeSections(found), ...copyrightHeaders(found));
  if (!hasTerms(texts, license) && license.includes('Apache-2.0')) texts.push(APACHE);
  if (!hasTerms(texts, license)) {
    const known = `scripts/build/third-party-licences.ts knows ${Object.keys(TERMS).join(', ')}`;
    throw new Error(`${name} ${version} is bundled, but the text of its licence (${license}) is not found; ${known}.`);
  }
  return `${name} ${version}, ${license}\n\n${[...new Set(texts.map((text) => text.trim()))].join('\n\n')}\n`;
}

/** `license` is an SPDX expression, such as `(Apache-2.0 AND BSD-3-Clause)`. */
function hasTerms(texts: readonly string[], license: string): boolean {
  const words = texts.join(' ').replace(/\s+/g, ' ');
  const choices = license.replace(/[()]/g, '').split(' OR ');
  return choices.some((choice) =>
    choice.split(' AND ').every((id) => TERMS[id] !== undefined && words.includes(TERMS[id])),
  );
}

/** A folder of bundled files may have a licence of its own, as undici's `fetch` does. */
function textsOf({ folder, files }: Pick<Package, 'folder' | 'files'>, fileName: RegExp): string[] {
  return [...new Set([folder, ...files.map((file) => dirname(file))])].flatMap((place) =>
    readdirSync(place)
      .filter((entry) => fileName.test(entry))
      .sort()
      .map((entry) => readFileSync(join(place, entry), 'utf8')),
  );
}

function readmeSections({ folder }: Package): string[] {
  const section = /^#* *licen[cs]e *\r?\n(?:[-=]+\r?\n)?([\s\S]*?)(?=^#|^\[.+\]: |(?![\s\S]))/im;
  return textsOf({ folder, files: [] }, /^readme/i).flatMap((readme) => section.exec(readme)?.[1] ?? []);
}

function copyrightHeaders({ files }: Package): string[] {
  const headers = files.flatMap((file) => /^\/\/ Copyright .*\n(?:\/\/.*\n)*/m.exec(readFileSync(file, 'utf8')) ?? []);
  return headers.map((header) => header.replace(/^\/\/ ?/gm, ''));
}
