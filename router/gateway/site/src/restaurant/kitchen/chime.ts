// The sound for a new order. A browser plays it only once somebody has touched the page.
import { useEffect, useRef, useState } from "preact/hooks";
import { preferences } from "@/lib/storage";

function play(audio: AudioContext) {
  for (const [index, hertz] of [784, 1047, 1319].entries()) {
    const start = audio.currentTime + index * 0.18;
    const tone = new OscillatorNode(audio, { frequency: hertz, type: "triangle" });
    const volume = new GainNode(audio);
    volume.gain.setValueAtTime(0.6, start).exponentialRampToValueAtTime(0.01, start + 0.6);
    tone.connect(volume).connect(audio.destination);
    tone.start(start);
    tone.stop(start + 0.6);
  }
}

/** Sounds when `keys` gains one. Those of its first value are not new. `on` is whether it really would sound. */
export function useChime(keys: string[] | undefined) {
  const [audio] = useState(() => new AudioContext());
  const [allowed, setAllowed] = useState(false);
  const [wanted, setWanted] = useState(preferences.get("kitchen-sound") !== "off");
  const known = useRef<string[] | undefined>(undefined);
  useEffect(() => {
    const allow = () => void audio.resume();
    audio.onstatechange = () => setAllowed(audio.state === "running");
    setAllowed(audio.state === "running");
    addEventListener("click", allow);
    return () => {
      removeEventListener("click", allow);
      void audio.close();
    };
  }, [audio]);
  const on = wanted && allowed;
  useEffect(() => {
    const before = known.current;
    if (on && before && keys?.some(key => !before.includes(key))) play(audio);
    known.current = keys ?? before;
  }, [keys?.join()]);
  const toggle = () => {
    preferences.set("kitchen-sound", on ? "off" : "on");
    setWanted(!on);
    if (!on) play(audio);
  };
  return { on, toggle };
}
