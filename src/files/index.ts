export { decodeText, type TextFault } from './decode-text.ts';
export { findFileName, isYamlName, normalFileName } from './file-names.ts';
export { jsonLimits, nestingFault, sizeFault, yamlLimits, zipLimits } from './limits.ts';
