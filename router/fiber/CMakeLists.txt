maitred_room(fiber DEPS runtime)
