import type { TerraformWords } from '../../core/documents/terraform-equivalents.ts';

const NO_KEY = '-';

export function terraformWordsText({ name, actions, input, arguments: all, notes }: TerraformWords): string {
  const inputs = Object.entries(input).map(([key, value]) => `  ${key}: ${value}`);
  const width = Math.max(...all.map((one) => one.name.length));
  const rows = all.map((one) => `  ${one.name.padEnd(width)}  ${one.keys.join(', ') || NO_KEY}`);
  const further = [
    all.some(({ keys }) => keys.length === 0) && `${NO_KEY} means that infra knows no key for the argument.`,
    all.some((one) => one.is_block && !name.endsWith(`.${one.name}`)) &&
      `For the arguments of a block: infra explain ${name}.<block>`,
    `For all inputs: infra explain ${actions[0]}`,
  ];
  const paragraphs = [
    name,
    [`action: ${actions[0]}`, ...(inputs.length > 0 ? ['input:', ...inputs] : [])].join('\n'),
    notes.join('\n'),
    rows.length > 0 && ["Terraform's arguments, and their keys in the step:", ...rows].join('\n'),
    further.filter(Boolean).join('\n'),
  ];
  return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
}
