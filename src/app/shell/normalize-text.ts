/** Prepares text for searching. Lowercases it and removes accents, soft hyphens and punctuation. */
export const normalizeText = (text: string): string =>
  text
    .toLowerCase()
    .normalize('NFD')
    .replace(/\p{M}|\u00ad/gu, '')
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();
