/**
 * Returns an access key for each menu label: its first letter that no other menu uses. Initials alone can
 * collide, as with the German Aktion and Ansicht.
 */
export function assignMenuAccessKeys(labels: readonly string[]): readonly string[] {
  const initials = labels.map((label) => label.charAt(0).toLowerCase());
  const taken: string[] = [];
  return labels.map((label, index) => {
    const others = [...taken, ...initials.slice(index + 1)];
    const key = [...label].find((letter) => !others.includes(letter.toLowerCase())) ?? label.charAt(0);
    taken.push(key.toLowerCase());
    return key;
  });
}
