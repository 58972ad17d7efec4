import { type JsonObject, stringAt } from '../../../json.ts';
import { invalidArgument } from '../../wire/errors.ts';

/** An instance's size is a number of processors and a machine type. Either gives the other, and both must agree. */
export function inBothForms(size: JsonObject | undefined): JsonObject | undefined {
  if (!size?.['cpuCount'] && !size?.['machineType']) return size;
  const machineType = stringAt(size, 'machineType') || `n2-highmem-${size['cpuCount']}`;
  const cpuCount = Number(machineType.split('-')[2]);
  if (Number(size['cpuCount'] || cpuCount) !== cpuCount)
    throw invalidArgument(`The CPU count ${size['cpuCount']} does not match the machine type ${machineType}.`);
  return { ...size, cpuCount, machineType };
}
