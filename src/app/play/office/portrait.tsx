import type { Character } from '../../game/pager/characters.ts';
import './office.css';

const hairStyles = {
  short: 'M10 15a8 8 0 0 1 16 0q-8-5-16 0z',
  long: 'M8 27V15a10 10 0 0 1 20 0v12h-3V15q-7-1-10-4-1 3-4 4v12z',
  bun: 'M10 15a8 8 0 0 1 16 0q-8-6-16 0zM18 2a3 3 0 1 0 .01 0z',
  cap: 'M10 13a8 7 0 0 1 16 0h5v2H10z',
};
const accessories = {
  none: '',
  headset: 'M9.5 19a8.5 11 0 1 1 17 0q0 4-6 4',
  glasses: 'M12 15h5v4h-5zM19 15h5v4h-5zM17 16.5h2',
  tie: 'M18 28l-1.5 5 1.5 3 1.5-3z',
};

const looks = {
  reception: ['#f0c9a6', '#8a4526', '#8a63d2', 'bun', 'headset'],
  sales: ['#e3b08a', '#c9a24b', '#d8a62b', 'short', 'tie'],
  helpDesk: ['#8a5a3c', '#1c1c22', '#3aa88a', 'short', 'headset'],
  headOfIt: ['#c68e62', '#b9bec4', '#aab4be', 'long', 'glasses'],
  manager: ['#f0c9a6', '#3b2a20', '#3d86d6', 'short', 'glasses'],
  technician: ['#c68e62', '#e07a2b', '#e07a2b', 'cap', 'none'],
  colleague: ['#e3b08a', '#1c1c22', '#d66a8a', 'long', 'none'],
} as const satisfies Record<
  Character,
  readonly [skin: string, hair: string, shirt: string, keyof typeof hairStyles, keyof typeof accessories]
>;

/** A recurring character's picture. It is decorative, because the message names its sender. */
export function Portrait({ character }: { readonly character: Character }) {
  const [skin, hair, shirt, hairStyle, accessory] = looks[character];
  return (
    <svg className="portrait" viewBox="0 0 36 36" aria-hidden="true">
      <path d="M5 36a13 10 0 0 1 26 0z" fill={shirt} />
      <ellipse cx="18" cy="17" rx="7.5" ry="8.5" fill={skin} />
      <path d={hairStyles[hairStyle]} fill={hair} />
      <path
        d={`M14.5 17v.2M21.5 17v.2M16 21.5h4${accessories[accessory]}`}
        fill="none"
        stroke="#20262c"
        strokeWidth="1.3"
        strokeLinecap="round"
      />
    </svg>
  );
}
