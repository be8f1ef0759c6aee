// The visible time range of the run, in seconds. All charts and the diagram follow it.

export class View {
  #followers = [];
  #followersOfMoment = [];
  /** The moment that the cluster shows: { time }, or { time, event } just after an event. */
  moment = { time: 0 };

  /** `from` and `until` span the whole run. `closest` is the shortest range allowed. */
  constructor(from, until, closest = 1e-7) {
    this.whole = { from, until: Math.max(until, from + closest) };
    this.closest = closest;
    this.from = this.whole.from;
    this.until = this.whole.until;
  }

  get length() {
    return this.until - this.from;
  }

  follow(follower) {
    this.#followers.push(follower);
  }

  followMoment(follower) {
    this.#followersOfMoment.push(follower);
    follower();
  }

  /** Moves the moment. The range turns a page if the moment leaves it. */
  seek(moment) {
    this.moment = moment;
    if (moment.time < this.from || moment.time > this.until) {
      this.show(moment.time - this.length * 0.1, moment.time + this.length * 0.9);
    }
    for (const follower of this.#followersOfMoment) follower();
  }

  /** Keeps the length at either end of the run. Up to a third of the view may lie beyond the end. */
  show(from, until) {
    const most = this.whole.until - this.whole.from;
    const length = Math.min(Math.max(until - from, this.closest), most);
    const beyond = Math.min(length / 3, most - length);
    const first = this.whole.from - beyond;
    const begin = Math.min(Math.max((from + until - length) / 2, first), this.whole.until + beyond - length);
    this.from = begin;
    this.until = begin + length;
    for (const follower of this.#followers) follower();
  }

  showAll() {
    this.show(this.whole.from, this.whole.until);
  }

  /** Pans by a fraction of the view: 0.5 is half a screen to the right. */
  move(share) {
    this.show(this.from + share * this.length, this.until + share * this.length);
  }

  /** A factor below 1 zooms in. The point at `place`, from 0 to 1, stays fixed. */
  zoom(factor, place = 0.5) {
    const length = Math.max(this.length * factor, this.closest);
    const fixed = this.from + place * this.length;
    this.show(fixed - place * length, fixed + (1 - place) * length);
  }
}

/** Returns round tick times between `from` and `until`, up to the given number of steps. */
export function ticks(from, until, most) {
  const least = (until - from) / Math.max(most, 1);
  const power = 10 ** Math.floor(Math.log10(least));
  const step = [1, 2, 5, 10].map((n) => n * power).find((s) => s >= least * (1 - 1e-9));
  const list = [];
  for (let i = Math.ceil(from / step - 1e-9) + 0; i * step <= until + step * 1e-9; ++i) list.push(i * step);
  return { step, list };
}
