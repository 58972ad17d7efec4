export declare function thirdPartyLicences(
  packages: readonly { name: string; version: string; license: string; folder: string; files: readonly string[] }[],
): string;
