/** The payload of each event that this subject logs. */
export interface ShelfEvents {
  'device.placed': { device: string; model: string; rack: string; unit: number };
  'device.removed': { device: string };
  'card.fitted': { device: string; slot: number; card: string };
  'card.removed': { device: string; slot: number; card: string };
}
