// ../from-terraform.cli.test.ts tries what the page advises in place of commands and triggers.
import { expect } from 'vitest';
import { followPage } from '../support/reader.ts';

followPage('docs/reference/terraform-equivalents.md', {
  "Equivalents of Terraform's features": async (reader) => {
    expect(reader.take()).toContain('message_retention_duration');
    await reader.apply(reader.take());
  },
});
