/**
 * Tracks connected components. Each is identified by its smallest element, so results do not depend on the
 * order of joins.
 */
export class Components {
  private readonly above = new Map<string, string>();

  /** Merges the components that contain `a` and `b`. */
  join(a: string, b: string): void {
    const one = this.nameOf(a);
    const other = this.nameOf(b);
    if (one === other) return;
    if (one < other) this.above.set(other, one);
    else this.above.set(one, other);
  }

  /** Returns the component's representative. An element that was never joined represents itself. */
  nameOf(point: string): string {
    let top = point;
    for (let next = this.above.get(top); next !== undefined; next = this.above.get(top)) top = next;
    return top;
  }
}
