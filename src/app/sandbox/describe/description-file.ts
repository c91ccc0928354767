import { stringify } from 'yaml';
import { parseYaml } from '#authoring';
import { decodeText, findSizeError, yamlLimits } from '#files';
import { err, type Result } from '#kernel';
import {
  type ClusterDescription,
  completeDescription,
  type LevelError,
  parseClusterDescription,
} from '#levels';
import { downloadText } from '../../shell/download.ts';

/** Reads a description that the user has selected. */
export async function readDescriptionFile(
  file: File,
): Promise<Result<ClusterDescription, readonly LevelError[]>> {
  const tooLarge = findSizeError(file.size, yamlLimits);
  const text = tooLarge === null ? decodeText(new Uint8Array(await file.arrayBuffer())) : err(tooLarge);
  if (!text.ok) return err([{ file: file.name, path: '', ...text.error }]);
  const { value, problems, locate } = parseYaml(text.value, file.name);
  return problems.length > 0 ? err(problems) : parseClusterDescription(value, locate);
}

export const exportDescription = (description: ClusterDescription): void =>
  downloadText(`${completeDescription(description).cluster.name.toLowerCase()}.yaml`, stringify(description));
